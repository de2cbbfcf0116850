/**
 * What the demo and the fault runs happen on: servers, connectors and topics, the operator who restarts what has
 * failed, and the detection of quiescence.
 */
package io.effectivelyonce.endtoend.environment;
