package io.effectivelyonce.compatibility.probe;

import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.storage.Converter;

/** A converter whose schema registry is always away. */
public final class ProbeConverter implements Converter {
    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {}

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        throw new RetriableException("the registry is away");
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] value) {
        throw new RetriableException("the registry is away");
    }
}
