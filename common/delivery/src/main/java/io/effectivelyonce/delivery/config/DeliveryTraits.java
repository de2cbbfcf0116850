package io.effectivelyonce.delivery.config;

import static io.effectivelyonce.delivery.config.DeliveryOptions.CONSUMER;
import static io.effectivelyonce.delivery.config.DeliveryOptions.RETENTION;
import static io.effectivelyonce.delivery.config.DeliveryOptions.TABLE;
import static io.effectivelyonce.delivery.config.DeliveryOptions.URL;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.traits.EditRule;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.IdTable;
import io.effectivelyonce.sink.traits.ServerAddress;
import io.effectivelyonce.sink.traits.SinkTraits;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.List;
import java.util.Optional;

/** Interprets the delivery table's options, for both the HTTP sink and the SMTP sink. */
public abstract class DeliveryTraits extends SinkTraits {
    private final boolean hasTable = values.isSet(TABLE);

    protected DeliveryTraits(OptionValues values) {
        super(values);
    }

    @Override
    public String meaning(String option) {
        return switch (option) {
            case TABLE -> address().shortName(TableName.partsOf(text(TABLE), text(URL)));
            // One server can have several names, so only the name of the database proves a difference.
            case URL -> address().database();
            default -> super.meaning(option);
        };
    }

    @Override
    public Optional<IdTable> idTable() {
        return hasTable ? Optional.of(new IdTable(CONSUMER, RETENTION)) : Optional.empty();
    }

    @Override
    public ServerAddress address() {
        return ServerAddress.ofDatabase(text(URL), Optional.empty());
    }

    @Override
    public List<String> addressOptions() {
        return List.of(URL);
    }

    @Override
    protected List<String> storedOptions() {
        return List.of(StoredOptions.NAME, EventIdOptions.FROM, EventIdOptions.TYPE);
    }

    @Override
    public List<EditRule> editRules(SinkTraits edited, boolean keepsTargets) {
        boolean bothHaveTable = hasTable && edited.idTable().isPresent();
        return List.of(
                new EditRule(Harm.OTHER_IDS, this::comparesIds, EventIdOptions.FROM, EventIdOptions.TYPE),
                new EditRule(Harm.OTHER_IDS, () -> hasTable, TABLE),
                new EditRule(Harm.OTHER_IDS, () -> bothHaveTable, CONSUMER),
                new EditRule(Harm.OTHER_DATABASE, () -> bothHaveTable, URL));
    }
}
