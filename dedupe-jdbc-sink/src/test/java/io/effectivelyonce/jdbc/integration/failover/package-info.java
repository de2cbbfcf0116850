/** Tests the sink on replicated databases: a standby that replaces its primary, and a Galera cluster. */
package io.effectivelyonce.jdbc.integration.failover;
