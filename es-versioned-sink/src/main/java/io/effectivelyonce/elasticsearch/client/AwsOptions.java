package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.httpcommon.InvalidOptionException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options for AWS request signing. The region, key and role options use the same names as Aiven's connectors. */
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
                        "The AWS region, such as eu-central-1. Set it if the Amazon OpenSearch Service domain"
                                + " requires signed requests (IAM).")
                .name(SERVICE, "es", Importance.LOW, "The service name in the request signature.")
                .choice(
                        PROVIDER,
                        List.of(KEYS, WEB_IDENTITY, CONTAINER),
                        Importance.LOW,
                        "The only source of AWS credentials that the sink tries. keys: see aws.access_key_id."
                                + " web_identity: the role of a Kubernetes service account. container: the role of an ECS"
                                + " task or EKS Pod Identity.")
                .text(
                        ACCESS_KEY_ID,
                        Importance.LOW,
                        "The access key ID. By default, the key is read from aws.credentials.file, the AWS"
                                + " environment variables or the shared credentials file.")
                .password(SECRET_ACCESS_KEY, Importance.LOW, "The secret key for aws.access_key_id.")
                .text(
                        CREDENTIALS_FILE,
                        Importance.LOW,
                        "The path of an AWS CLI credentials file, which must exist on every worker. It is read"
                                + " for each request, using the profile in AWS_PROFILE, or default.");
    }

    private static void roles(OptionGroup group) {
        group.text(
                        ROLE,
                        Importance.LOW,
                        "A role to assume with the provider's credentials. Requests for this role or a web"
                                + " identity use the JVM's proxy, not proxy.host.")
                .name(
                        SESSION_NAME,
                        "effectively-once",
                        Importance.LOW,
                        "The session name for aws.sts.role.arn, as shown in CloudTrail.")
                .password(
                        EXTERNAL_ID,
                        Importance.LOW,
                        "The external ID, if the trust policy of aws.sts.role.arn requires one.")
                .text(
                        STS_ENDPOINT,
                        Importance.LOW,
                        "The Security Token Service URL, such as a VPC endpoint. If empty, the endpoint for"
                                + " aws.region is used.");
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
