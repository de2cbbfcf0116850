/** Tests how much memory a task holds. */
package io.effectivelyonce.elasticsearch.integration.memory;
