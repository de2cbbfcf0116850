/** Faults that meet the SMTP sink while it sends e-mails. */
package io.effectivelyonce.endtoend.fault.smtp;
