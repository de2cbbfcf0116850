package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.httpcommon.InvalidOptionException;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** The options of signed requests. Those for the region, keys and roles have the names of Aiven's connectors. */
public final class AwsOptions {
    static final String REGION = "aws.region";
    static final String ACCESS_KEY_ID = "aws.access_key_id";
    static final String SECRET_ACCESS_KEY = "aws.secret_access_key";
    static final String SERVICE = "aws.service";
    static final String CREDENTIALS_FILE = "aws.credentials.file";
    static final String PROVIDER = "aws.credentials.provider";
    static final String ROLE = "aws.sts.role.arn";
    static final String SESSION_NAME = "aws.sts.role.session.name";
    static final String EXTERNAL_ID = "aws.sts.role.external.id";
    static final String STS_ENDPOINT = "aws.sts.config.endpoint";

    static final String WEB_IDENTITY = "web_identity";
    static final String CONTAINER = "container";
    private static final String KEYS = "keys";

    private AwsOptions() {}

    /** Adds the options of this class. */
    public static void addTo(ConfigDef definitions) {
        OptionGroup group = new OptionGroup(definitions, "Amazon OpenSearch Service");
        signatures(group);
        roles(group);
    }

    private static void signatures(OptionGroup group) {
        group.add(
                        REGION,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "The region of an Amazon OpenSearch Service domain that requires signed requests (IAM), such as"
                                + " eu-central-1. If it is set, requests are signed (Signature Version 4), and the credentials of other"
                                + " options can't be used.")
                .name(SERVICE, "es", Importance.LOW, "The name of the service in the signature.")
                .add(
                        PROVIDER,
                        ConfigDef.Type.STRING,
                        KEYS,
                        ChoiceValidator.of(KEYS, WEB_IDENTITY, CONTAINER),
                        Importance.LOW,
                        "Where the credentials come from; no other place is tried. keys: see aws.access_key_id. web_identity: the role of a"
                                + " Kubernetes service account (AWS_ROLE_ARN and AWS_WEB_IDENTITY_TOKEN_FILE in the worker's environment). container: the"
                                + " role of an ECS task or of EKS Pod Identity (AWS_CONTAINER_CREDENTIALS_RELATIVE_URI or _FULL_URI).")
                .add(
                        ACCESS_KEY_ID,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "The id of the access key. If it isn't set, the key comes from aws.credentials.file; or from"
                                + " AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN in the worker's environment; or from the"
                                + " file that AWS_SHARED_CREDENTIALS_FILE names, or ~/.aws/credentials.")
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

    private static void roles(OptionGroup group) {
        group.add(
                        ROLE,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "A role to assume with the credentials of aws.credentials.provider. Empty: they sign the requests themselves.")
                .name(
                        SESSION_NAME,
                        "effectively-once",
                        Importance.LOW,
                        "The name of the session in aws.sts.role.arn, which CloudTrail shows.")
                .add(
                        EXTERNAL_ID,
                        ConfigDef.Type.PASSWORD,
                        "",
                        null,
                        Importance.LOW,
                        "The external id, if the trust policy of aws.sts.role.arn requires one.")
                .add(
                        STS_ENDPOINT,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "The address of the Security Token Service, such as a VPC endpoint. Empty: that of aws.region.");
    }

    static AbstractConfig parse(Map<String, String> props) {
        ConfigDef definitions = new ConfigDef();
        addTo(definitions);
        return new AbstractConfig(definitions, props, false);
    }

    /** Options that can't be combined or need another one, each with the reason. */
    public static Map<String, String> problems(Map<String, String> props) {
        Map<String, String> problems = new TreeMap<>();
        boolean keys = !given(props, PROVIDER) || props.get(PROVIDER).trim().equalsIgnoreCase(KEYS);
        if (!given(props, REGION)) {
            if (!keys) {
                problems.put(REGION, "is required with " + PROVIDER);
            }
            for (String key : new String[] {ACCESS_KEY_ID, SECRET_ACCESS_KEY, CREDENTIALS_FILE, ROLE}) {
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
        if (!keys && (given(props, ACCESS_KEY_ID) || given(props, CREDENTIALS_FILE))) {
            problems.put(
                    PROVIDER,
                    "doesn't use " + ACCESS_KEY_ID + " or " + CREDENTIALS_FILE + "; remove them, or choose keys");
        }
        if (given(props, STS_ENDPOINT) && !props.get(STS_ENDPOINT).trim().matches("https?://[\\w.-]+(:\\d{1,5})?/?")) {
            problems.put(STS_ENDPOINT, "must be an address such as https://sts.eu-central-1.amazonaws.com");
        }
        if (keys && problems.isEmpty()) {
            key(props, problems);
        }
        return problems;
    }

    private static void key(Map<String, String> props, Map<String, String> problems) {
        try {
            AwsKeys.of(parse(props));
        } catch (InvalidOptionException e) {
            problems.putAll(e.byOption());
        } catch (ConfigException e) {
            return; // reported by the definition of the option
        }
    }

    private static boolean given(Map<String, String> props, String key) {
        String value = props.get(key);
        return value != null && !value.isBlank();
    }
}
