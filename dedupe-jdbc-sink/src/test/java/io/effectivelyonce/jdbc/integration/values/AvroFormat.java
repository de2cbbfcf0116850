package io.effectivelyonce.jdbc.integration.values;

import io.apicurio.registry.utils.converter.avro.AvroData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;

/** Converts a struct to Avro and back, like Apicurio's converter. */
final class AvroFormat {
    private static final AvroData CONVERTER = new AvroData(1_000);

    private AvroFormat() {}

    static SchemaAndValue carry(Struct value) {
        try {
            Schema schema = CONVERTER.fromConnectSchema(value.schema());
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(bytes, null);
            new GenericDatumWriter<>(schema).write(CONVERTER.fromConnectData(value.schema(), value), encoder);
            encoder.flush();

            Schema registered = new Schema.Parser().parse(schema.toString());
            Object read = new GenericDatumReader<>(registered)
                    .read(null, DecoderFactory.get().binaryDecoder(bytes.toByteArray(), null));
            return CONVERTER.toConnectData(registered, read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
