/** Compares the results of statements with those that the same SQL has in a listener of a Spring application. */
package io.effectivelyonce.jdbc.integration.listeners;
