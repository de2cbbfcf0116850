/** Defines, validates and parses the sink's options. */
package io.effectivelyonce.jdbc.config;
