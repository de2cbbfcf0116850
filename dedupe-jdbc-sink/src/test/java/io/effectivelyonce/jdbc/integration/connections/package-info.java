/** Tests the sink's connections: logins, poolers, messages, and a task that stops in the middle of a call. */
package io.effectivelyonce.jdbc.integration.connections;
