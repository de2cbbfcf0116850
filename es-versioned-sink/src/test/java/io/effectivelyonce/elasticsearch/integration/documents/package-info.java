/** Tests which documents and versions the records result in. */
package io.effectivelyonce.elasticsearch.integration.documents;
