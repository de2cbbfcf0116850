/** How a connector reads and validates its configuration. */
package io.effectivelyonce.core.connector;
