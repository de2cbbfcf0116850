/** Tests the whole task against a real or a scripted server, and holds what the packages below share. */
package io.effectivelyonce.elasticsearch.integration;
