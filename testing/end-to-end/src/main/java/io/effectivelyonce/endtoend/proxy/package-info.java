/** Proxies between a sink and its server that interrupt the connection at the worst moment. */
package io.effectivelyonce.endtoend.proxy;
