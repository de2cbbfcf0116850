/** The options of the source. */
package io.effectivelyonce.source.config;
