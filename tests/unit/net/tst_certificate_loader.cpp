// Goal: a loader follows its files, uses a replacement only if peers would accept it, and reports
// the earliest expiry.
// Method: files made by deploy/certificates, and explicit times instead of the clock.
#include "platform/net/certificate_loader.h"

#include <QTemporaryDir>
#include <QtTest>
#include <cstdlib>

#include "program/paths.h"

using namespace cohort;
using namespace cohort::net;

class TstCertificateLoader : public QObject {
  Q_OBJECT

 private slots:
  void init() {
    folder_ = std::make_unique<QTemporaryDir>();
    QVERIFY(run("$C plant own fab 1 2; cp -r own next; $C site next fab 1 100"));
  }

  void status_reportsTheEarliestExpiry_data() {
    QTest::addColumn<QString>("script");
    QTest::addColumn<QString>("file");
    QTest::newRow("certificate") << "$C site own fab 1 40" << "site-1.pem";
    QTest::newRow("authority") << "rm -r own; $C authority own fab 40; $C site own fab 1"
                               << "authority.pem";
    QTest::newRow("revocation list")
        << "sed 's/crl_days = 3650/crl_days = 40/' $C >short; sh short revoke own 2"
        << "revoked.pem";
    QTest::newRow("an unused authority does not count")
        << "$C site own fab 1 40; $C authority old x 1; cat old/authority.pem >>own/authority.pem"
        << "site-1.pem";
  }

  void status_reportsTheEarliestExpiry() {
    QFETCH(QString, script);
    QFETCH(QString, file);
    QVERIFY(run(script));
    const CertificateLoader loader(site_files());
    QCOMPARE(loader.status().file.filename().string(), file.toStdString());
    QCOMPARE(format_certificate_warning(loader.status(in_days(9))), "");
    QVERIFY(format_certificate_warning(loader.status(in_days(11))).contains("valid only until"));
    QCOMPARE(loader.status(in_days(39)).problem, "");
    // An overdue revocation list still applies, so it stops nothing.
    QCOMPARE(loader.status(in_days(41)).problem.contains("expired on"), file != "revoked.pem");
  }

  void unusableReplacement_isRejected_data() {
    QTest::addColumn<QString>("script");
    QTest::addColumn<int>("days");
    QTest::addColumn<QString>("reason");
    QTest::newRow("another authority")
        << "$C plant other fab 1; mv other/site-1.* own" << 0 << "does not verify";
    QTest::newRow("authority removed")
        << "$C authority other fab; mv other/authority.pem own" << 0 << "does not verify";
    QTest::newRow("expired") << "mv next/site-1.* own" << 101 << "expired on";
    QTest::newRow("only the key") << "mv next/site-1.key own" << 0 << "does not match";
    QTest::newRow("truncated chain")
        << "head -n 3 own/authority.pem >>own/site-1.pem" << 0 << "damaged";
    QTest::newRow("encrypted key")
        << "openssl pkey -in own/site-1.key -aes128 -passout pass:secret -out next/site-1.key; "
           "mv next/site-1.key own"
        << 0 << "unencrypted";
    QTest::newRow("deleted") << "rm -r own" << 0 << "No such file";
  }

  void unusableReplacement_isRejected() {
    QFETCH(QString, script);
    QFETCH(int, days);
    QFETCH(QString, reason);
    CertificateLoader loader(site_files());
    const auto before = loader.credentials();
    QVERIFY(run(script));
    const CertificateLoader::Update update = loader.update(in_days(days));
    QVERIFY2(update.rejection.contains(reason.toStdString()), update.rejection.c_str());
    QVERIFY(!update.has_changed && loader.credentials() == before);
    QCOMPARE(loader.update(in_days(days)).rejection, "");
    QVERIFY(loader.status(in_days(days)).problem.contains(reason.toStdString()));
  }

  void earlyReplacement_isAcceptedOnceValid() {
    CertificateLoader loader(site_files());
    QVERIFY(run("mv next/site-1.* own"));
    QVERIFY(loader.update(in_days(-1)).rejection.contains("not yet valid"));
    QVERIFY(loader.update().has_changed);
    QCOMPARE(loader.status().problem, "");
    QVERIFY(loader.status(in_days(71)).expires_soon);
    QVERIFY(run("cp own/site-1.pem copy; mv copy own/site-1.pem"));
    QVERIFY(!loader.update().has_changed);
  }

  void revocation_appliesDespiteABadReplacement() {
    CertificateLoader loader(site_files());
    QVERIFY(run("$C revoke own 1; mv next/site-1.key own"));
    const CertificateLoader::Update update = loader.update();
    QVERIFY(update.has_changed && !update.rejection.empty());
    QVERIFY(loader.status().problem.contains("certificate revoked"));
  }

  void revocation_coversReplacedCertificates() {
    QVERIFY(run("$C revoke next 1; mv next/revoked.pem own"));
    QVERIFY(CertificateLoader(site_files()).status().problem.contains("certificate revoked"));
  }

  void extendedAuthority_isCompatibleInBothDirections() {
    QVERIFY(
        run("rm -r own next; $C authority own fab 20; $C site own fab 1; cp -r own next; "
            "$C renew next fab 1; cp own/authority.pem old.pem"));
    CertificateLoader loader(site_files());
    QVERIFY(loader.status().expires_soon);
    QVERIFY(run("mv next/authority.pem own") && loader.update().has_changed);
    QVERIFY(!loader.status().expires_soon);
    QVERIFY(run("mv next/site-1.* own; mv old.pem own/authority.pem"));
    QVERIFY(loader.update().has_changed);
  }

  void verifiedCopies_keepTheLastUsableFiles() {
    const CertificateFiles files{path("own/authority.pem"), path("own/site-1.pem"),
                                 path("own/site-1.key")};
    const auto read = [](const std::filesystem::path& name) {
      QFile file(QString::fromStdString(name.string()));
      return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("unreadable");
    };
    const QByteArray first = read(files.key);
    QCOMPARE(read(verified_copies(files).authority), read(files.authority));
    QVERIFY(run("mv next/site-1.key own"));
    QVERIFY(read(verified_copies(files).key).contains(first));
    QVERIFY(run("mv next/site-1.pem own"));
    QVERIFY(read(verified_copies(files).key).contains(read(files.key)));
    QCOMPARE(verified_copies({.authority = path("missing")}).authority.string(), path("missing"));
  }

 private:
  /// Runs a shell script in the test's folder, with $C set to deploy/certificates.
  bool run(const QString& script) const {
    const QString line = QStringLiteral("set -e; cd %1; C=%2/deploy/certificates; { %3; } >output")
                             .arg(folder_->path(), QString::fromUtf8(tests::source_path()), script);
    return std::system(qPrintable(line)) == 0;
  }
  std::string path(const char* name) const { return folder_->filePath(name).toStdString(); }
  CertificateFiles site_files() const {
    return plant_certificate_files(path("own"), "fab", SiteId{1});
  }
  static WallTime in_days(int days) {
    return {CertificateLoader::current_time().ns + Duration(std::chrono::days(days)).count()};
  }

  std::unique_ptr<QTemporaryDir> folder_;
};

QTEST_GUILESS_MAIN(TstCertificateLoader)
#include "tst_certificate_loader.moc"
