package io.effectivelyonce.elasticsearch.integration.servers;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchVersion;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class Elasticsearch7IT extends AbstractServerVersionIT {
    @Override
    ElasticsearchExtension server() {
        Prerequisites.require(ElasticsearchVersion.ELASTICSEARCH_7.runsHere(), "no installed JDK runs this server");
        return ElasticsearchExtension.of(ElasticsearchVersion.ELASTICSEARCH_7, Map.of());
    }
}
