/** Every option, its validation and its parsed value. */
package io.effectivelyonce.smtp.config;
