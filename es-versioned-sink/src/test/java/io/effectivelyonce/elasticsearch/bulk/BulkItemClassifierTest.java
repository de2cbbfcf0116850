package io.effectivelyonce.elasticsearch.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.bulk.BulkResponse.Item;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.TestOperations;
import io.effectivelyonce.sink.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BulkItemClassifierTest {
    private final BulkOperation index = TestOperations.write("p1", 5);
    private final BulkOperation delete = TestOperations.delete("p1", 5);

    @ParameterizedTest
    @CsvSource({
        "[p1]: version conflict; current version [5] is higher or equal to the one provided [5], DUPLICATE",
        "[p1]: version conflict; current version [9] is higher or equal to the one provided [5], STALE",
        "[p1]: version conflict; current version [55] is higher than the one provided [5], STALE",
        "[current version [5]]: version conflict; current version [9] is higher or equal to the one provided [5], STALE",
        "other words, STALE",
        "'', STALE"
    })
    void aConflictIsADuplicateOrStaleDependingOnTheVersions(String reason, Outcome outcome) {
        Item conflict = new Item(409, "version_conflict_engine_exception", reason);
        for (BulkOperation operation : List.of(index, delete)) {
            ItemResult classified = BulkItemClassifier.classify(operation, conflict);
            boolean newerExists = reason.endsWith("[5]") && outcome == Outcome.STALE;
            assertThat(classified instanceof ItemResult.Unsynced).isNotEqualTo(newerExists);
            ItemResult completed =
                    classified instanceof ItemResult.Unsynced unsynced ? unsynced.completed() : classified;
            assertThat(completed)
                    .isInstanceOfSatisfying(
                            ItemResult.Completed.class,
                            success -> assertThat(success.outcome()).isEqualTo(outcome));
        }
    }

    /** A search that begins again at each character would take many minutes. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void classifiesLongConflictWithoutVersion() {
        Item conflict = new Item(409, "version_conflict_engine_exception", "document already exists".repeat(50_000));

        assertThat(BulkItemClassifier.classify(index, conflict)).isInstanceOf(ItemResult.Unsynced.class);
    }

    @Test
    void encodesIndexInPathOfHint() {
        BulkOperation odd = TestOperations.writeTo("a;b$(c)%");

        assertThat(((ItemResult.Invalid) BulkItemClassifier.classify(odd, Item.IN_FAILURE_STORE)).error())
                .hasMessageContaining("GET /a%3Bb%24%28c%29%25::failures");
    }

    @Test
    void theDeleteOfAMissingDocumentIsApplied() {
        assertThat(BulkItemClassifier.classify(delete, new Item(404, "", "")))
                .isEqualTo(new ItemResult.Completed(Outcome.APPLIED, ""));
        assertThat(BulkItemClassifier.classify(delete, new Item(404, "index_not_found_exception", "")))
                .isInstanceOf(ItemResult.Misconfigured.class);
    }

    @ParameterizedTest
    @CsvSource({
        "429, es_rejected_execution_exception",
        "429, cluster_block_exception",
        "503, unavailable_shards_exception",
        "500, already_closed_exception",
        "404, shard_not_found_exception",
        "404, illegal_index_shard_state_exception",
        "403, cluster_block_exception",
        "403, index_create_block_exception",
        "400, index_closed_exception"
    })
    void anOutageIsNotTheRecordsFault(int status, String type) {
        assertThat(BulkItemClassifier.classify(index, new Item(status, type, "")))
                .isInstanceOf(ItemResult.Unavailable.class);
    }

    @ParameterizedTest
    @CsvSource({
        "403, security_exception, action is unauthorized",
        "404, index_not_found_exception, no such index",
        "400, routing_missing_exception, routing is required for [products]/[p1]",
        "400, illegal_argument_exception, pipeline with id [x] does not exist",
        "400, illegal_argument_exception, no write index is defined for alias [x]",
        "400, illegal_argument_exception, 'Alias [x] has index routing associated with it [1], and was provided with routing"
                + " value [2], rejecting operation'",
        "400, illegal_argument_exception, only write ops with an op_type of create are allowed in data streams"
    })
    void theConfigurationIsNotTheRecordsFaultEither(int status, String type, String reason) {
        assertThat(BulkItemClassifier.classify(index, new Item(status, type, reason)))
                .isInstanceOf(ItemResult.Misconfigured.class);
    }

    @ParameterizedTest
    @CsvSource({
        "400, validation_exception, 'Validation Failed: 1: this action would add [2] shards, but this cluster currently"
                + " has [1000]/[1000] maximum normal shards open;'",
        "400, illegal_argument_exception, 'Validation Failed: 1: this action would add [2] total shards, but this cluster"
                + " currently has [1000]/[1000] maximum shards open;'",
        "400, illegal_argument_exception, Number of documents in the index can't exceed [2147483519]",
        "400, invalid_index_name_exception, 'Invalid index name [products], already exists as alias'",
        "409, status_exception, Trained model deployment [m] is not allocated to any nodes"
    })
    void aServerThatIsFullOrNotReadyIsNotTheRecordsFault(int status, String type, String reason) {
        assertThat(BulkItemClassifier.classify(index, new Item(status, type, reason)))
                .isInstanceOf(ItemResult.Unavailable.class);
    }

    @ParameterizedTest
    @CsvSource({"fail_processor_exception", "null_pointer_exception"})
    void aServerErrorMayBeCausedByTheDocument(String type) {
        assertThat(BulkItemClassifier.classify(index, new Item(500, type, "")))
                .isInstanceOf(ItemResult.ServerError.class);
    }

    @ParameterizedTest
    @CsvSource({
        "i_o_exception",
        "translog_exception",
        "engine_closed_exception",
        "receive_timeout_transport_exception",
        "mapper_exception"
    })
    void anInfrastructureErrorIsNotTheRecordsFault(String type) {
        assertThat(BulkItemClassifier.classify(index, new Item(500, type, "")))
                .isInstanceOf(ItemResult.Unavailable.class);
    }

    @ParameterizedTest
    @CsvSource({
        "illegal_argument_exception, Limit of total fields [1000] has been exceeded",
        "document_parsing_exception, Preview of the value: Validation Failed: 1: this action would add [2] shards"
    })
    void rejectsDocumentDespiteWordsOfLimit(String type, String reason) {
        assertThat(BulkItemClassifier.classify(index, new Item(400, type, reason)))
                .isInstanceOf(ItemResult.Invalid.class);
    }

    @Test
    void anEmptyRoutingValueIsInvalidWhereRoutingIsRequired() {
        Item missing = new Item(400, "routing_missing_exception", "routing is required for [products]/[p1]");
        assertThat(BulkItemClassifier.classify(TestOperations.routed("p1", ""), missing))
                .isInstanceOfSatisfying(
                        ItemResult.Invalid.class,
                        faulty -> assertThat(faulty.error().getMessage()).contains("routing is empty"));
    }

    @Test
    void aDocumentThatDoesNotFitTheMappingIsInvalidAndNotQuoted() {
        for (String type : new String[] {
            "document_parsing_exception", "mapper_parsing_exception", "strict_dynamic_mapping_exception"
        }) {
            assertThat(BulkItemClassifier.classify(index, new Item(400, type, "failed to parse 'secret'")))
                    .isInstanceOfSatisfying(
                            ItemResult.Invalid.class,
                            faulty -> assertThat(faulty.error().getMessage())
                                    .contains("400", type, "products", "mapping", "ingest pipeline")
                                    .doesNotContain("p1", "secret"));
        }
    }
}
