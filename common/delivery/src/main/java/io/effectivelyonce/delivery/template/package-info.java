/** Mustache templates, and how the values of placeholders are written. */
package io.effectivelyonce.delivery.template;
