package io.effectivelyonce.elasticsearch.integration;

import org.junit.jupiter.api.Tag;

@Tag("system")
class NewestElasticsearchIT extends AbstractServerVersionIT {
    @Override
    ElasticsearchExtension server() {
        return new ElasticsearchExtension();
    }
}
