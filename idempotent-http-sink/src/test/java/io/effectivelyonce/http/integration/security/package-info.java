/** Tests tokens and certificates, and that no value of a record is shown. */
package io.effectivelyonce.http.integration.security;
