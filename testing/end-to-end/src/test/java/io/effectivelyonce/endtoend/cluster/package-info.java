/** Tests moves of connectors to another Kafka cluster, with MirrorMaker between two real clusters. */
package io.effectivelyonce.endtoend.cluster;
