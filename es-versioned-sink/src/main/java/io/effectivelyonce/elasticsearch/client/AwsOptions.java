package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.httpcommon.InvalidOptionException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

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
        group.text(
                        REGION,
                        Importance.LOW,
                        "The region of an Amazon OpenSearch Service domain that requires signed requests (IAM), such as"
                                + " eu-central-1.")
                .name(SERVICE, "es", Importance.LOW, "The name of the service in the signature.")
                .choice(
                        PROVIDER,
                        List.of(KEYS, WEB_IDENTITY, CONTAINER),
                        Importance.LOW,
                        "Where the credentials come from; no other place is tried. keys: see aws.access_key_id."
                                + " web_identity: the role of a Kubernetes service account. container: the role of an"
                                + " ECS task or of EKS Pod Identity.")
                .text(
                        ACCESS_KEY_ID,
                        Importance.LOW,
                        "The id of the access key. By default the key comes from aws.credentials.file, from AWS's"
                                + " environment variables, or from its shared credentials file.")
                .password(SECRET_ACCESS_KEY, Importance.LOW, "The secret of aws.access_key_id.")
                .text(
                        CREDENTIALS_FILE,
                        Importance.LOW,
                        "A credentials file in the format of the AWS command line, on every worker. The profile is the"
                                + " one in AWS_PROFILE, or default. The file is read for each request.");
    }

    private static void roles(OptionGroup group) {
        group.text(
                        ROLE,
                        Importance.LOW,
                        "A role to assume with the provider's credentials. Requests for it or for a web identity use"
                                + " the JVM's proxy, and not proxy.host.")
                .name(
                        SESSION_NAME,
                        "effectively-once",
                        Importance.LOW,
                        "The name of the session in aws.sts.role.arn, which CloudTrail shows.")
                .password(
                        EXTERNAL_ID,
                        Importance.LOW,
                        "The external id, if the trust policy of aws.sts.role.arn requires one.")
                .text(
                        STS_ENDPOINT,
                        Importance.LOW,
                        "The address of the Security Token Service, such as a VPC"
                                + " endpoint. If this is empty, the endpoint of aws.region is used.");
    }

    static OptionValues parse(Map<String, String> props) {
        ConfigDef definitions = new ConfigDef();
        addTo(definitions);
        return OptionValues.parse(definitions, props);
    }

    /** Checks the rules between these options, and that there is a key to sign with. */
    public static void check(OptionValues values, OptionRules rules) {
        for (String key : List.of(ACCESS_KEY_ID, SECRET_ACCESS_KEY, CREDENTIALS_FILE, ROLE)) {
            rules.ifSet(key).requires(REGION);
        }
        rules.ifEquals(PROVIDER, WEB_IDENTITY).requires(REGION);
        rules.ifEquals(PROVIDER, CONTAINER).requires(REGION);
        if (!values.isSet(REGION)) {
            return;
        }
        rules.ifSet(REGION).excludes(SecurityOptions.USERNAME, SecurityOptions.API_KEY, SecurityOptions.BEARER);
        rules.requireTogether(ACCESS_KEY_ID, SECRET_ACCESS_KEY);
        rules.ifSet(CREDENTIALS_FILE).excludes(ACCESS_KEY_ID);
        if (!values.is(PROVIDER, KEYS) && (values.isSet(ACCESS_KEY_ID) || values.isSet(CREDENTIALS_FILE))) {
            rules.refuse(
                    PROVIDER,
                    "doesn't use " + ACCESS_KEY_ID + " or " + CREDENTIALS_FILE + "; remove them, or choose keys");
        }
        if (values.isSet(STS_ENDPOINT) && !values.text(STS_ENDPOINT).matches("https?://[\\w.-]+(:\\d{1,5})?/?")) {
            rules.refuse(STS_ENDPOINT, "must be an address such as https://sts.eu-central-1.amazonaws.com");
        }
        if (values.is(PROVIDER, KEYS) && rules.areValid(REGION, ACCESS_KEY_ID, SECRET_ACCESS_KEY, CREDENTIALS_FILE)) {
            try {
                AwsKeys.of(values);
            } catch (InvalidOptionException e) {
                rules.report(e.byOption());
            }
        }
    }
}
