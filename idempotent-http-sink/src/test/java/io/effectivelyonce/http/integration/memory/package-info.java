/** Tests how much memory a task holds. */
package io.effectivelyonce.http.integration.memory;
