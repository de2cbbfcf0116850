package io.effectivelyonce.httpcommon;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts certificate chains that contain a certificate with a known fingerprint. That certificate is then the only authority, and signatures, dates
 * and the host name are checked as usual.
 */
final class FingerprintTrustManager extends ServerTrustManager {
    private final byte[] sha256;
    private final String option;

    /** @param option the option with the fingerprint, for messages */
    FingerprintTrustManager(byte[] sha256, String option) {
        this.sha256 = sha256.clone();
        this.option = option;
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
                    return TlsContext.trusting(certificate);
                }
            }
        } catch (GeneralSecurityException e) {
            throw new CertificateException("the certificate with the fingerprint can't be an authority", e);
        }
        throw new CertificateException("none of the certificates that the server sends has the fingerprint in " + option
                + "; if it is that of the certificate authority, the server must send that certificate too");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
