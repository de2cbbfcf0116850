/** Tests a connector's configuration with records from a file, without Kafka or a worker. */
package io.effectivelyonce.cli.connectortest;
