/** Tests the whole task against real HTTP servers, and holds what the packages below share. */
package io.effectivelyonce.http.integration;
