/** Converts records to emails. */
package io.effectivelyonce.smtp.mail;
