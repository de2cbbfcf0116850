/** Tests crashes of the task, lost nodes and outages of the server. */
package io.effectivelyonce.elasticsearch.integration.crashes;
