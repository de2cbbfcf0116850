package io.effectivelyonce.localstack.elasticsearch;

import java.nio.file.Path;
import javax.net.ssl.SSLContext;

/**
 * The settings of a node with Elasticsearch's own security.
 *
 * @param configuration a folder whose files become the node's configuration: {@code users}, {@code users_roles} and
 *     {@code roles.yml} of the file realm, and the key and certificate that the node's settings name
 * @param trust trusts the node's certificate
 */
public record ElasticsearchSecurity(Path configuration, SSLContext trust) {}
