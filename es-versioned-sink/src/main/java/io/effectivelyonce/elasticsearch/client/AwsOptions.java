package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.httpcommon.InvalidOptionException;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** The options of signed requests. The first three have the names that Aiven's OpenSearch connector gave them. */
public final class AwsOptions {
    static final String REGION = "aws.region";
    static final String ACCESS_KEY_ID = "aws.access_key_id";
    static final String SECRET_ACCESS_KEY = "aws.secret_access_key";
    static final String SERVICE = "aws.service";
    static final String CREDENTIALS_FILE = "aws.credentials.file";

    private AwsOptions() {}

    /** Adds the options of this class. */
    public static void addTo(ConfigDef definitions) {
        new OptionGroup(definitions, "Amazon OpenSearch Service")
                .add(
                        REGION,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "The region of an Amazon OpenSearch Service domain that requires signed requests (IAM), such as"
                                + " eu-central-1. If it is set, requests are signed (Signature Version 4), and the credentials of other"
                                + " options can't be used.")
                .add(
                        SERVICE,
                        ConfigDef.Type.STRING,
                        "es",
                        new ConfigDef.NonEmptyString(),
                        Importance.LOW,
                        "The name of the service in the signature.")
                .add(
                        ACCESS_KEY_ID,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "The id of the access key. If it isn't set, the key comes from aws.credentials.file; or from"
                                + " AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN in the worker's environment; or from the"
                                + " file that AWS_SHARED_CREDENTIALS_FILE names, or ~/.aws/credentials. The connector never asks for a key"
                                + " over the network.")
                .add(
                        SECRET_ACCESS_KEY,
                        ConfigDef.Type.PASSWORD,
                        "",
                        null,
                        Importance.LOW,
                        "The secret of aws.access_key_id. Use a config provider for it.")
                .add(
                        CREDENTIALS_FILE,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "A credentials file in the format of the AWS command line, on every worker. The profile is the one in"
                                + " AWS_PROFILE, or default. The file is read for each request, so the key can be replaced at any time, even"
                                + " a temporary one with an aws_session_token.");
    }

    /** Options that can't be combined or need another one, each with the reason. */
    public static Map<String, String> problems(Map<String, String> props) {
        Map<String, String> problems = new TreeMap<>();
        if (!given(props, REGION)) {
            for (String key : new String[] {ACCESS_KEY_ID, SECRET_ACCESS_KEY, CREDENTIALS_FILE}) {
                if (given(props, key)) {
                    problems.put(REGION, "is required with " + key);
                }
            }
            return problems;
        }
        for (String key : new String[] {SecurityOptions.USERNAME, SecurityOptions.API_KEY, SecurityOptions.BEARER}) {
            if (given(props, key)) {
                problems.put(REGION, "can't be combined with " + key + "; remove one of the two");
            }
        }
        if (given(props, ACCESS_KEY_ID) != given(props, SECRET_ACCESS_KEY)) {
            boolean id = given(props, ACCESS_KEY_ID);
            problems.put(
                    id ? SECRET_ACCESS_KEY : ACCESS_KEY_ID,
                    "is required with " + (id ? ACCESS_KEY_ID : SECRET_ACCESS_KEY));
        } else if (given(props, ACCESS_KEY_ID) && given(props, CREDENTIALS_FILE)) {
            problems.put(CREDENTIALS_FILE, "can't be combined with " + ACCESS_KEY_ID + "; remove one of the two");
        }
        if (problems.isEmpty()) {
            key(props, problems);
        }
        return problems;
    }

    private static void key(Map<String, String> props, Map<String, String> problems) {
        ConfigDef definitions = new ConfigDef();
        addTo(definitions);
        try {
            AwsCredentialsSource.of(new AbstractConfig(definitions, props, false), System.getenv());
        } catch (InvalidOptionException e) {
            problems.put(e.option(), e.getMessage());
        } catch (ConfigException e) {
            return; // reported by the definition of the option
        }
    }

    private static boolean given(Map<String, String> props, String key) {
        String value = props.get(key);
        return value != null && !value.isBlank();
    }
}
