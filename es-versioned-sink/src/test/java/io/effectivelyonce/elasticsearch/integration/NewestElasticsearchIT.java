package io.effectivelyonce.elasticsearch.integration;

class NewestElasticsearchIT extends AbstractServerVersionIT {
    @Override
    ElasticsearchExtension server() {
        return new ElasticsearchExtension();
    }
}
