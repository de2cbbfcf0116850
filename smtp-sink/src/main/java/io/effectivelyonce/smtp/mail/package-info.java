/** Converts records to mails. */
package io.effectivelyonce.smtp.mail;
