package io.effectivelyonce.httpcommon;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS settings in the form that a client needs: trusted certificates, the client's key, versions and cipher suites.
 */
public record TlsContext(SSLContext context, SSLParameters parameters) {

    /** Reads the files that the settings name. */
    static TlsContext of(HttpSettings settings) {
        KeyStoreLoader stores = new KeyStoreLoader(settings);
        X509ExtendedTrustManager trust = trust(settings, stores);

        Optional<KeyStoreLoader.Keys> clientKeys = stores.clientKeys();
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(clientKeys.isPresent() ? managers(clientKeys.get()) : null, new TrustManager[] {trust}, null);
            return new TlsContext(context, parameters(settings, context));
        } catch (GeneralSecurityException e) {
            throw settings.invalid(
                    HttpSetting.KEY_STORE,
                    "contains a key that can't be used (" + e.getClass().getSimpleName() + "); check "
                            + settings.option(HttpSetting.KEY_PASSWORD));
        }
    }

    private static X509ExtendedTrustManager trust(HttpSettings settings, KeyStoreLoader stores) {
        if (settings.isSet(HttpSetting.FINGERPRINT)) {
            return new FingerprintTrustManager(
                    FingerprintTrustManager.parse(settings.text(HttpSetting.FINGERPRINT)),
                    settings.option(HttpSetting.FINGERPRINT));
        }
        try {
            Optional<KeyStore> store = stores.trusted();
            X509ExtendedTrustManager trust = trusting(store.orElse(null)); // null means the JVM's certificates
            if (store.isPresent() && trust.getAcceptedIssuers().length == 0) {
                throw nothingTrusted(settings);
            }
            return trust;
        } catch (GeneralSecurityException e) {
            throw nothingTrusted(settings);
        }
    }

    private static InvalidOptionException nothingTrusted(HttpSettings settings) {
        String fix = settings.isSet(HttpSetting.TRUST_STORE_PASSWORD)
                ? "add one with keytool -importcert"
                : "set " + settings.option(HttpSetting.TRUST_STORE_PASSWORD)
                        + " if the file has a password, or add a certificate with keytool -importcert";
        return settings.invalid(HttpSetting.TRUST_STORE, "contains no certificate that can be trusted; " + fix);
    }

    static X509ExtendedTrustManager trusting(KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager extended) {
                return extended;
            }
        }
        throw new GeneralSecurityException("the JVM has no trust manager for X.509");
    }

    private static KeyManager[] managers(KeyStoreLoader.Keys clientKeys) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(clientKeys.store(), clientKeys.password().toCharArray());
        return factory.getKeyManagers();
    }

    private static SSLParameters parameters(HttpSettings settings, SSLContext context) {
        SSLParameters parameters = context.getDefaultSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(settings.isSet(HttpSetting.HOST_CHECK) ? "HTTPS" : "");
        choice(
                        settings,
                        HttpSetting.PROTOCOLS,
                        context.getSupportedSSLParameters().getProtocols())
                .ifPresent(parameters::setProtocols);
        choice(
                        settings,
                        HttpSetting.CIPHER_SUITES,
                        context.getSupportedSSLParameters().getCipherSuites())
                .ifPresent(parameters::setCipherSuites);
        return parameters;
    }

    private static Optional<String[]> choice(HttpSettings settings, HttpSetting setting, String[] supported) {
        List<String> chosen = settings.list(setting);
        if (!List.of(supported).containsAll(chosen)) {
            throw settings.invalid(
                    setting, "contains a value that this JVM doesn't support; it supports " + List.of(supported));
        }
        return chosen.isEmpty() ? Optional.empty() : Optional.of(chosen.toArray(new String[0]));
    }
}
