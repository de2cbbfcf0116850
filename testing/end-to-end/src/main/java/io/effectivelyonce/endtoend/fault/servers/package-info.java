/** Faults of the brokers, the databases, the search server and the mail providers. */
package io.effectivelyonce.endtoend.fault.servers;
