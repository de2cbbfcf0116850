/** Tests how many statements, transactions and bytes of memory the sink needs. */
package io.effectivelyonce.jdbc.integration.performance;
