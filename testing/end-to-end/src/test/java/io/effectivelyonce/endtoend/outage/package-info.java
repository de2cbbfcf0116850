/** Tests outages of the database or of Kafka that last longer than the clients' time limits. */
package io.effectivelyonce.endtoend.outage;
