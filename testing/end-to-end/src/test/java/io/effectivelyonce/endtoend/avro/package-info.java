/** Tests pipelines with events in Avro and a schema registry. */
package io.effectivelyonce.endtoend.avro;
