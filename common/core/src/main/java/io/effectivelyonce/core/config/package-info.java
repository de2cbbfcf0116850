/** Validators and helpers for options. */
package io.effectivelyonce.core.config;
