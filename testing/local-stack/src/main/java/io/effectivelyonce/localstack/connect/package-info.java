/** The Connect worker, its plugins and its REST API. */
package io.effectivelyonce.localstack.connect;
