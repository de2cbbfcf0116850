/** Runs configurations of the manual and the shipped samples. */
package io.effectivelyonce.http.integration.manual;
