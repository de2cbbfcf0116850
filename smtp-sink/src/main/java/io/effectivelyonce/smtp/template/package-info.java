/** Templates for addresses and headers, in which no value can add a recipient or a header. */
package io.effectivelyonce.smtp.template;
