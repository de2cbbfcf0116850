package io.effectivelyonce.elasticsearch.integration.servers;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;

class NewestElasticsearchIT extends AbstractServerVersionIT {
    @Override
    ElasticsearchExtension server() {
        return new ElasticsearchExtension();
    }
}
