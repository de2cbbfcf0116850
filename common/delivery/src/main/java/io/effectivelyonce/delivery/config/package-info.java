/** The options that the HTTP sink and the SMTP sink share, and their parsed values. */
package io.effectivelyonce.delivery.config;
