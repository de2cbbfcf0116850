package io.effectivelyonce.httpcommon;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts certificate chains that contain a certificate with a known fingerprint. That certificate is then the only CA,
 * and signatures, dates and the host name are checked as usual.
 */
final class FingerprintTrustManager extends X509ExtendedTrustManager {
    private final byte[] sha256;
    private final String option;

    /** @param option the option with the fingerprint, for messages */
    FingerprintTrustManager(byte[] sha256, String option) {
        this.sha256 = sha256.clone();
        this.option = option;
    }

    /** The bytes of a fingerprint; none for an empty text. */
    static byte[] parse(String text) {
        String digits = text.replace(":", "").trim();
        if (!digits.matches("(\\p{XDigit}{2})*")) {
            throw new IllegalArgumentException("must be hexadecimal digits, with or without colons");
        }
        if (!text.isEmpty() && digits.length() != 64) {
            throw new IllegalArgumentException("must have 64 hexadecimal digits, because it is a SHA-256 hash");
        }
        return HexFormat.of().parseHex(digits);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        authority(chain).checkServerTrusted(chain, authType, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        authority(chain).checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authority(chain).checkServerTrusted(chain, authType);
    }

    private X509ExtendedTrustManager authority(X509Certificate[] chain) throws CertificateException {
        try {
            for (X509Certificate certificate : chain) {
                byte[] seen = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
                if (MessageDigest.isEqual(sha256, seen)) {
                    return TlsContext.trusting(KeyStoreLoader.storeOf(List.of(certificate)));
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new CertificateException("the certificate with the fingerprint is not a certificate authority", e);
        }
        throw new CertificateException(
                "none of the certificates that the server sends has the fingerprint in " + option
                        + "; if the fingerprint belongs to the certificate authority, the server must send that certificate too");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("no server");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw new CertificateException("no server");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("no server");
    }
}
