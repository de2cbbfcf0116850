/** Tests indices that have other fields, roll over or take no writes. */
package io.effectivelyonce.elasticsearch.integration.indices;
