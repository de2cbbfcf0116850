/**
 * Reads what the CLI needs from Kafka Connect: its REST API, a worker's properties, connectors' files and the installed
 * plugins.
 */
package io.effectivelyonce.cli.connect;
