package io.effectivelyonce.jdbc.mode;

import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** Describes a connector's changes wherever statement mode and table mode differ. */
public sealed interface WriteMode permits StatementMode, TableMode {
    static WriteMode of(JdbcSinkConfig config, Dialect dialect, MetadataFields metadata) {
        return config.table().isPresent()
                ? new TableMode(config.table().get(), dialect, metadata)
                : new StatementMode(config, dialect, metadata);
    }

    /** Shows the SQL of a change. The server describes that SQL, and executes none. */
    List<Effect> preview(Change change, OnDemandConnection database);

    /** Returns the row that a change writes, if it is known, and the records among which its order matters. */
    WriteSet writeSet(Change change);

    /** Returns whether any row is written under a version from its producer. */
    boolean hasVersionedRows();

    /** Returns the change's first write that has a version from its producer. */
    Optional<VersionedWrite> versionedWrite(SinkRecord record, Change change);

    /**
     * Returns a hash of the values that the change writes, without those that differ between duplicates of an event.
     */
    long fingerprint(SinkRecord record, Change change);

    /** Returns what the version of its row shows about each change. */
    List<RowVersion> rowVersions(List<Change> changes, OnDemandConnection database);
}
