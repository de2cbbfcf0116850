/** Proxies that stand before a server, to record, delay or lose what passes. */
package io.effectivelyonce.localstack.proxy;
